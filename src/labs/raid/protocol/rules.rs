//! The `Rule` enum, generated from `rules.txt`.

use faultline_kit::records::RecordRule;

faultline_kit::rules!(Rule in "protocol", Client(RecordRule));
