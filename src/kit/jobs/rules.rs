//! The rules of the jobs: `rules.txt` names them, and every lab with jobs adds it to its own.

crate::rules!(JobRule in "jobs");
