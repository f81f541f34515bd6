//! The grade for perfect work, to which points are scaled.

use super::GradebookError;

#[derive(Clone, Copy)]
pub(super) struct Maximum {
    number: f64,
    decimal_mark: &'static str,
}

impl Maximum {
    /// Writes the grade for a share of the points.
    pub fn grade(self, share: f64) -> String {
        format!("{:.2}", self.number * share).replace('.', self.decimal_mark)
    }

    pub(crate) fn with_decimal_comma(self) -> Maximum {
        Maximum { decimal_mark: ",", ..self }
    }

    /// Parses a maximum such as `100.00`, `12,5` or `1,000.00`. An empty cell or 0 means that there is none.
    pub fn parse(cell: &str) -> Result<Option<Maximum>, GradebookError> {
        let (decimal_mark, group_mark) =
            if cell.rfind(',') > cell.rfind('.') { (",", '.') } else { (".", ',') };
        let digits: String =
            cell.chars().filter(|c| *c != group_mark && !c.is_whitespace()).collect();
        let number =
            if cell.is_empty() { Ok(0.0) } else { digits.replace(',', ".").parse::<f64>() };

        // `1,000` is a thousand in some countries, and one in others.
        let is_ambiguous = digits.len() == cell.len()
            && cell
                .split_once(',')
                .is_some_and(|(whole, rest)| whole.len() == 1 && rest.len() == 3);
        match number {
            Ok(number) if number.is_finite() && number >= 0.0 && !is_ambiguous => {
                Ok((number > 0.0).then_some(Maximum { number, decimal_mark }))
            }
            _ => Err(GradebookError::InvalidMaximum(cell.into())),
        }
    }
}
