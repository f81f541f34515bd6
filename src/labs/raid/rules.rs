//! The rules: `rules.txt` names them and says what each does and why.

use crate::labs::kit::records::RecordRule;

crate::labs::kit::rules!(Rule in "raid", Client(RecordRule));
