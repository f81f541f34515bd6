//! Commands from the user: operations on the store, and administrative commands for the leader.

use std::fmt;
use std::str::FromStr;

use faultline_sim::{Cx, NodeId};

use super::kv::Command;
use super::node::{Node, Server, ServerSet};
use super::rules::Rule;

/// A command that the user can give to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserCommand {
    /// A read or a write: `put x 1`.
    Store(Command),
    /// A change of leadership or membership.
    AdminCommand(AdminCommand),
}

/// An administrative command for the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdminCommand {
    /// Transfer leadership to a server: `transfer n2`.
    Transfer(NodeId),
    /// Add a server as a voter once it has caught up: `add n4`.
    Add(NodeId),
    /// Add a server as a non-voting learner: `learn n4`.
    Learn(NodeId),
    /// Remove a server: `remove n2`.
    Remove(NodeId),
    /// Replace the set of voters: `voters n1 n4 n5`.
    Voters(ServerSet),
}

impl Server {
    /// Handles a command given directly to this server, outside any client session.
    pub(super) fn on_command(&mut self, user_command: UserCommand, cx: &mut Cx<'_, Node>) {
        match user_command {
            UserCommand::Store(command) => self.on_store_command(command, cx),
            UserCommand::AdminCommand(admin_command) => self.on_admin_command(admin_command, cx),
        }
    }

    fn on_admin_command(&mut self, admin_command: AdminCommand, cx: &mut Cx<'_, Node>) {
        if !self.is_leader() {
            let (role, term) = (self.role.name(), self.disk.term);
            return refuse_admin_command(cx, || {
                format!("it is {role} in term {term}, not the leader")
            });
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

/// Reports that an administrative command is refused, with the reason.
pub(super) fn refuse_admin_command(cx: &mut Cx<'_, Node>, why: impl FnOnce() -> String) {
    cx.fire(Rule::RefuseOrder, why);
}

impl fmt::Display for AdminCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            AdminCommand::Transfer(target) => write!(f, "transfer {target}"),
            AdminCommand::Add(server) => write!(f, "add {server}"),
            AdminCommand::Learn(server) => write!(f, "learn {server}"),
            AdminCommand::Remove(server) => write!(f, "remove {server}"),
            AdminCommand::Voters(servers) => {
                f.write_str("voters")?;
                servers.iter().try_for_each(|server| write!(f, " {server}"))
            }
        }
    }
}

impl FromStr for UserCommand {
    type Err = String;

    fn from_str(text: &str) -> Result<UserCommand, String> {
        let words: Vec<&str> = text.split_whitespace().collect();
        match words[..] {
            ["transfer", target] => {
                Ok(UserCommand::AdminCommand(AdminCommand::Transfer(parse_server(target)?)))
            }
            ["add", it] => Ok(UserCommand::AdminCommand(AdminCommand::Add(parse_server(it)?))),
            ["learn", it] => Ok(UserCommand::AdminCommand(AdminCommand::Learn(parse_server(it)?))),
            ["remove", it] => {
                Ok(UserCommand::AdminCommand(AdminCommand::Remove(parse_server(it)?)))
            }
            ["voters", ref them @ ..] if !them.is_empty() => {
                let them: Result<ServerSet, String> =
                    them.iter().map(|it| parse_server(it)).collect();
                Ok(UserCommand::AdminCommand(AdminCommand::Voters(them?)))
            }
            _ => text.parse().map(UserCommand::Store),
        }
    }
}

fn parse_server(word: &str) -> Result<NodeId, String> {
    let server: NodeId = word.parse()?;
    if server.letter() != 'n' {
        return Err(format!("`{word}` is not a server; servers are written like n3"));
    }
    if u32::from(server.number()) > ServerSet::MAX {
        return Err(format!("there is no `{word}`"));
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
        assert!(matches!("put x 1".parse(), Ok(UserCommand::Store(_))));
    }
}
