//! The rules of the jobs, generated from `rules.txt`. Every lab with jobs appends that file to its own rules.

crate::rules!(JobRule in "jobs");
