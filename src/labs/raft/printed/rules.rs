//! The rules of the print: `rules.txt` names them. Those whose cite has a flaw's number are the flaws.

faultline_kit::rules!(Rule in "printed");
