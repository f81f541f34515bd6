//! The rules: `rules.txt` names them and says what each does and why.

crate::labs::kit::rules!(Rule in "shed");
