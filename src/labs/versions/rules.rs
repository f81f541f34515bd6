//! The rules: `rules.txt` names them and says what each does and why.

faultline_kit::rules!(Rule);
