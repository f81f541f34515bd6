//! `faultline serve`: serves the web page that is built into this program.

use std::io::{self, Write};

use clap::Args;

use super::ExitStatus;
use super::server::{Files, Server, Site};

const NO_PAGE_MESSAGE: &str = "\
this program was built without the page. In a checkout, `cargo xtask serve` opens it, and \
`cargo xtask install` installs a program that includes it.";

/// Options for serving the page
#[derive(Args)]
pub struct ServeArgs {
    /// The port to listen on; 0 picks any free port
    #[arg(long, default_value_t = 8080)]
    pub port: u16,
    /// Only print the URL; do not open a browser
    #[arg(long)]
    pub no_open: bool,
}

pub(super) fn serve(page: Files, args: &ServeArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    if page.is_empty() {
        eprintln!("{NO_PAGE_MESSAGE}");
        return Ok(ExitStatus::InvalidInput);
    }
    if let Err(error) = open(Site::Files(faultline_server::without_offline_copy(page)), args, out) {
        eprintln!("{error}");
        return Ok(ExitStatus::InvalidInput);
    }
    Ok(ExitStatus::Success)
}

/// Opens a site in the browser, and serves it until the process exits.
pub fn open(site: Site, args: &ServeArgs, out: &mut impl Write) -> io::Result<()> {
    let server = Server::start(site, args.port, "").map_err(|error| {
        let port = args.port;
        let how = "choose another with --port, or any free one with --port 0";
        io::Error::new(error.kind(), format!("port {port} cannot be opened ({error}): {how}"))
    })?;

    let url = server.url();
    writeln!(out, "Faultline is at {url} (press Ctrl-C to stop)")?;
    if !args.no_open
        && let Err(error) = open::that(&url)
    {
        writeln!(out, "No browser could be opened ({error}): open the URL yourself.")?;
    }

    out.flush()?;
    server.wait();
    Ok(())
}
