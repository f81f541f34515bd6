//! Raft as printed in the course: `class RaftNode`, flaws included.
//!
//! The class uses blocking calls. One thread checks the clock every millisecond. When the election timeout has passed,
//! that thread runs a complete election before it checks the clock again: it calls one peer, waits for the reply or a
//! timeout, and then calls the next. A second thread sends the leader's heartbeats in the same way. Meanwhile, other
//! threads serve incoming requests, and may change the term and role while an election is still counting votes. Here
//! each of the two threads is a small state machine (`ElectionThread`, `HeartbeatThread`) that waits for one reply at a
//! time.
//!
//! # Flaws
//!
//! Each flaw fires its own rule.
//!
//! | flaw | rule | problem |
//! |---|---|---|
//! | RF-1 | `printed_count_regardless` | votes are counted even after the role or the term has changed |
//! | RF-2 | `printed_forget_everything` | term, vote and log are lost in a crash |
//! | RF-3 | `printed_acknowledge_unread` | entries are acknowledged and discarded |
//! | RF-4 | `printed_keep_old_clock` | neither an election nor a vote restarts the election timeout |
//! | RF-5 | `printed_ignore_term_of_vote` | a higher term in a RequestVote reply is ignored |
//! | RF-6 | `printed_ignore_term_of_ack` | a higher term in an AppendEntries reply is ignored |
//! | RF-7 | `printed_lead_minority` | a leader without a majority stays leader and serves reads |
//! | RF-8 | `printed_half_is_enough` | the size of a majority is computed without the node itself |
//! | RF-9 | `printed_wait_for_silent` | one dead peer delays the calls to all later peers |
//! | RF-10 | `printed_give_up_at_once` | a losing candidate immediately becomes a follower and forgets the leader |
//! | RF-11 | `printed_skip_new_draw` | a newly drawn timeout is never waited for, so candidates collide again |
//! | RF-12 | `printed_commit_old_term` | entries of earlier terms are committed by counting replicas |
//! | RF-13 | `printed_leader_follows_equal` | a leader silently follows another leader of its own term |
//! | RF-14 | `printed_no_first_heartbeat` | a new leader neither appends a no-op nor sends an immediate heartbeat |
//!
//! # Added parts
//!
//! The class calls methods that the course does not print. They are implemented as simply as possible, without adding
//! flaws:
//!
//! * `reset_election_timeout` only draws a new duration: the course assigns `last_heartbeat` only in the constructor
//!   and in `handle_append_entries`.
//! * The timeout is checked every millisecond (`TIMEOUT_CHECK_INTERVAL`). `fire n1 election` forces it to expire.
//! * `send_message` blocks until the reply arrives, or raises an exception after `rpc_timeout_ms`. A later reply is
//!   dropped with its connection.
//! * `get_last_log_index`, `get_last_log_term` and `is_log_up_to_date` follow the paper (§5.4.1).
//! * `cluster_nodes` holds the *other* nodes.
//! * `start_heartbeat_timer` calls `send_heartbeat` after one heartbeat interval, and again one interval after each
//!   round ends. Winning another election cancels a round that is still blocked.
//! * `send_append_entries` carries every entry that is not known to be committed, because the class has no `nextIndex`.
//!   Only a current leader sends this call. On success, the follower counts as storing everything that was sent.
//! * Clients: the leader appends a write to its log, and replies when a majority has acknowledged the entry. That
//!   majority is computed with the formula that the class uses for votes. The leader serves a read immediately from its
//!   applied state. The course says only "commits when majority acknowledges". The store and its sessions are those of
//!   the corrected variant.

mod calls;
mod message;
mod node;
mod rules;
mod witnesses;

pub use message::Rpc;
pub use node::PrintedServer;
pub use rules::Rule;
pub use witnesses::WITNESSES;
