//! Commands from the user: operations on the store, and administrative commands for the leader.

use std::fmt;
use std::str::FromStr;

use faultline_kit::{Syntax, fire};
use faultline_sim::{Cx, NodeId};

use super::kv::Command;
use super::node::{Node, Server, ServerSet};
use super::rules::reasons;

/// A command that the user can give to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserCommand {
    /// A read or a write, and the server that a client asks first: `put x 1`, `put x 1 at n2`.
    Store(Command, Option<NodeId>),
    /// A change of leadership or membership.
    AdminCommand(AdminCommand),
}

/// An administrative command for the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(check = check_target, besides = STORE_KEYWORDS)]
pub enum AdminCommand {
    /// Make the leader hand over to another server: `transfer n2` (with transfer=on).
    #[syntax("transfer SERVER")]
    Transfer(NodeId),
    /// Add a server to the cluster. It votes as soon as it has caught up (with membership).
    #[syntax("add SERVER")]
    Add(NodeId),
    /// Add a server as a learner: it gets the log, but has no vote (with membership).
    #[syntax("learn SERVER")]
    Learn(NodeId),
    /// Remove a server from the cluster; it may be the leader itself (with membership).
    #[syntax("remove SERVER")]
    Remove(NodeId),
    /// Replace all voters at once: `voters n1 n4 n5` (with membership=joint).
    #[syntax("voters SERVERS")]
    Voters(ServerList),
}

/// The keywords of a store [`Command`].
const STORE_KEYWORDS: &[&str] = &["put", "get"];

/// A set of servers as it is written in a command: `n1 n4 n5`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerList(pub ServerSet);

impl Server {
    pub(crate) fn on_admin_command(&mut self, admin_command: AdminCommand, cx: &mut Cx<'_, Node>) {
        if !self.is_leader() {
            let role = self.role.name();
            let term = self.disk.term;
            return fire!(cx, RefuseOrder::NotLeader, role, term);
        }

        match admin_command {
            AdminCommand::Transfer(target) => self.on_transfer_command(target, cx),
            AdminCommand::Add(_)
            | AdminCommand::Learn(_)
            | AdminCommand::Remove(_)
            | AdminCommand::Voters(_) => {
                self.on_membership_command(admin_command, cx);
            }
        }
    }
}

impl fmt::Display for ServerList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.to_string().replace(',', ""))
    }
}

impl FromStr for ServerList {
    type Err = String;

    fn from_str(text: &str) -> Result<ServerList, String> {
        let servers = text.split_whitespace().map(|word| check_server(word.parse()?));
        servers.collect::<Result<_, _>>().map(ServerList)
    }
}

impl FromStr for UserCommand {
    type Err = String;

    fn from_str(text: &str) -> Result<UserCommand, String> {
        match text.split_whitespace().next() {
            Some(word) if STORE_KEYWORDS.contains(&word) => {
                let (command, server) = text.split_once(" at n").unzip();
                let server = server
                    .map(|number| format!("n{}", number.trim_end()).parse().and_then(check_server));
                Ok(UserCommand::Store(command.unwrap_or(text).parse()?, server.transpose()?))
            }
            _ => text.parse().map(UserCommand::AdminCommand),
        }
    }
}

fn check_target(command: &AdminCommand) -> Result<(), String> {
    match *command {
        AdminCommand::Transfer(server)
        | AdminCommand::Add(server)
        | AdminCommand::Learn(server)
        | AdminCommand::Remove(server) => check_server(server).map(drop),
        AdminCommand::Voters(_) => Ok(()),
    }
}

fn check_server(server: NodeId) -> Result<NodeId, String> {
    if !server.is_member() {
        return Err(format!("`{server}` is not a server; servers are written like n3"));
    }
    if u32::from(server.number()) > ServerSet::MAX {
        return Err(format!("there is no `{server}`"));
    }
    Ok(server)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn admin_commands_round_trip_through_text() {
        for text in ["transfer n2", "add n4", "learn n11", "remove n1", "voters n1 n4 n25"] {
            let Ok(UserCommand::AdminCommand(admin_command)) = text.parse() else {
                panic!("{text}")
            };
            assert_eq!(admin_command.to_string(), text);
        }

        assert!("transfer c1".parse::<UserCommand>().unwrap_err().contains("not a server"));
        for text in ["add n32", "voters", "voters n1 c1", "voters n1 n32", "remove n1 n2"] {
            assert!(text.parse::<UserCommand>().is_err(), "{text}");
        }
        assert!(matches!("put x 1".parse(), Ok(UserCommand::Store(_, None))));
    }
}
