//! Message counts for diagrams that are too dense to show each message: arrivals and losses per node and time bin.

use faultline_play::{MarkKind, Marks};
use faultline_sim::{NodeId, Span, Time};

/// Number of bins in a time window. Aligning the bins to multiples of their length may add one more.
const BIN_COUNT: u64 = 100;

/// A histogram of the traffic in each lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Density {
    /// The length of each bin.
    pub stretch: Span,
    /// The highest count of arrivals or losses in any bin of any node.
    pub most: u32,
    /// The non-empty bins of each lane, in chronological order.
    pub lanes: Vec<Vec<DensityBin>>,
}

/// The traffic to one node in one bin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DensityBin {
    /// The start of the bin. It is a multiple of the bin length, so that bins do not shift as the window moves.
    pub at: Time,
    /// Number of messages that arrived.
    pub arrived: u32,
    /// Number of messages to this node that were lost.
    pub lost: u32,
}

impl Density {
    /// Counts the traffic to these nodes between two times.
    pub fn new(marks: &Marks, from: Time, to: Time, nodes: &[NodeId]) -> Density {
        let stretch = Span((to.since(from).us() / BIN_COUNT).max(1));
        let begin = |time: Time| Time(time.0 / stretch.us() * stretch.us());
        let mut lanes: Vec<Vec<DensityBin>> = vec![Vec::new(); nodes.len()];
        for (_, mark) in marks.range(marks.between(begin(from), to)) {
            let row = nodes.iter().position(|&node| mark.node == Some(node));
            let Some(lane) = row.and_then(|row| lanes.get_mut(row)) else { continue };

            let (arrived, lost) = match mark.kind {
                MarkKind::Deliver => (1, 0),
                MarkKind::Undelivered => (0, 1),
                MarkKind::Start | MarkKind::Timer | MarkKind::Input | MarkKind::Held => continue,
            };

            let at = begin(mark.time);
            match lane.last_mut() {
                Some(bin) if bin.at == at => {
                    bin.arrived += arrived;
                    bin.lost += lost;
                }
                Some(_) | None => lane.push(DensityBin { at, arrived, lost }),
            }
        }

        let most = lanes.iter().flatten().map(|bin| bin.arrived.max(bin.lost)).max();
        Density { stretch, most: most.unwrap_or(0), lanes }
    }
}
