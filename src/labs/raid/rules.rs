//! The rules: `rules.txt` names them and says what each does and why.

use faultline_kit::records::RecordRule;

faultline_kit::rules!(Rule, Client(RecordRule));
