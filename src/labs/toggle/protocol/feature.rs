//! The shop's features, with their cost and their value to users.

use faultline_sim::{NodeId, Span, msg};

/// A feature that is served either in full or in a simple fallback form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Feature {
    /// Personalized recommendations from a machine-learning model. Fallback: best sellers.
    Recommendations,
    /// Customer reviews. Fallback: star ratings cached at the gateway.
    Reviews,
    /// Estimated delivery date. Fallback: "in a few days".
    Delivery,
    /// One-click payment. Fallback: a card form.
    Wallet,
}

pub const FEATURE_COUNT: usize = 4;

pub const ALL_FEATURES: [Feature; FEATURE_COUNT] =
    [Feature::Recommendations, Feature::Reviews, Feature::Delivery, Feature::Wallet];

/// The features of a product page, in the order in which they are fetched.
pub const PAGE_FEATURES: [Feature; 3] =
    [Feature::Recommendations, Feature::Reviews, Feature::Delivery];

/// Value of a page without any features, in points.
pub const BARE_PAGE_VALUE: u64 = 25;

/// Value of a purchase, in points.
pub const PURCHASE_VALUE: u64 = 100;

/// Value of a page with all features, in points.
pub const FULL_PAGE_VALUE: u64 = 100;

impl Feature {
    pub fn index(self) -> usize {
        self as usize
    }

    pub fn name(self) -> &'static str {
        match self {
            Feature::Recommendations => msg!("recommendations"),
            Feature::Reviews => msg!("reviews"),
            Feature::Delivery => msg!("delivery"),
            Feature::Wallet => msg!("wallet"),
        }
    }

    /// Returns the feature's name as used in a sentence.
    pub fn display_name(self) -> &'static str {
        faultline_sim::language::translate(self.english_name())
    }

    pub fn english_name(self) -> &'static str {
        match self {
            Feature::Recommendations => msg!("recommendations"),
            Feature::Reviews => msg!("reviews"),
            Feature::Delivery => msg!("delivery dates"),
            Feature::Wallet => msg!("one-click payment"),
        }
    }

    pub fn from_name(name: &str) -> Option<Feature> {
        ALL_FEATURES.into_iter().find(|feature| feature.name() == name)
    }

    /// Returns the service that provides the feature.
    pub fn service(self) -> NodeId {
        NodeId::new('s', self as u8 + 1)
    }

    pub fn from_service(node: NodeId) -> Option<Feature> {
        ALL_FEATURES.into_iter().find(|feature| feature.service() == node)
    }

    /// Returns the feature's value to users in points: (full form, simple form).
    pub fn value_points(self) -> (u64, u64) {
        match self {
            Feature::Recommendations => (30, 15),
            Feature::Reviews => (20, 5),
            Feature::Delivery => (25, 5),
            Feature::Wallet => (PURCHASE_VALUE, 80),
        }
    }

    /// Returns the service's average work time, during which a gateway thread is blocked.
    pub fn work_time(self) -> Span {
        Span::from_ms(match self {
            Feature::Recommendations => 60,
            Feature::Reviews => 30,
            Feature::Delivery => 10,
            Feature::Wallet => 5,
        })
    }

    /// Returns the value that is lost by turning the feature off, per millisecond of thread time saved. The unit is
    /// hundredths of a point.
    pub fn value_lost_per_ms(self) -> u64 {
        let (full, simple) = self.value_points();
        (full - simple) * 100_000 / self.work_time().us()
    }

    /// Returns the feature's text on the page: (full form, simple form).
    pub fn labels(self) -> (&'static str, &'static str) {
        match self {
            Feature::Recommendations => (msg!("chosen for you"), msg!("best sellers")),
            Feature::Reviews => (msg!("reviews"), msg!("stars only")),
            Feature::Delivery => (msg!("arrives on Tuesday"), msg!("in a few days")),
            Feature::Wallet => (msg!("one click"), msg!("card form")),
        }
    }
}
