//! The server, which is reachable only on 127.0.0.1. Only its own page may send questions to the
//! nodes.

use crate::engine;
use crate::options::Options;
use crate::page;
use crate::watch::Builds;
use distsys::scenarios::Run;
use lab::Chapter;
use loopback::{
    Answer, Engine, Guard, Refusal, answer, json_of, open_browser, refuse, secure, set, text,
};
use oxhttp::Server;
use oxhttp::model::{Body, Method, Request};
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Arc;
use std::thread;

struct Site {
    chapter: Chapter,
    engine: Engine,
    builds: Builds,
    guard: Guard,
    first: Option<Run>,
}

/// Serves the page until the program is interrupted.
pub(crate) fn serve(chapter: Chapter, options: &Options) -> Result<(), String> {
    let port = match options.port {
        0 => free_port().map_err(|error| format!("no port is free: {error}"))?,
        port => port,
    };
    let (guard, first) = (Guard::new()?, options.run.clone());
    let (engine, builds) = (engine::of_this_program()?, Builds::default());
    let site = Arc::new(Site { chapter, engine, builds, guard, first });
    let asked = Arc::clone(&site);
    let server = Server::new(move |request| asked.handle(request));
    let server = server.bind((Ipv4Addr::LOCALHOST, port)).spawn().map_err(|error| {
        format!("cannot listen on port {port}: {error}; choose another with --port")
    })?;
    let address = format!("http://127.0.0.1:{port}/");
    println!("Your nodes are at {address} (Ctrl-C ends it).");
    if options.open {
        open_browser(&address);
    }
    thread::spawn(move || site.builds.watch(&site.engine));
    server.join().map_err(|error| format!("the server stopped: {error}"))
}

fn free_port() -> std::io::Result<u16> {
    Ok(TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?.port())
}

impl Site {
    fn handle(&self, request: &mut Request<Body>) -> Answer {
        secure(self.answer(request).unwrap_or_else(|refusal| refuse(&refusal)))
    }

    fn answer(&self, request: &mut Request<Body>) -> Result<Answer, Refusal> {
        self.guard.check_host(request.headers())?;
        match (request.method(), request.uri().path()) {
            (&Method::POST, "/ask") => {
                self.guard.check_page(request.headers())?;
                // In JSON, a line break is ordinary white space.
                let question = json_of(request)?.replace(['\n', '\r'], " ");
                Ok(answer(200, "application/json", self.engine.ask(&question)))
            }
            (&Method::GET, "/") => Ok(self.page()),
            (&Method::GET, "/builds") => Ok(answer(200, "application/json", self.builds.as_json())),
            (&Method::GET, path) => Ok(match page::file(path) {
                Some((kind, text)) => answer(200, kind, text),
                None => text(404, "There is no such file.\n".to_string()),
            }),
            _ => Err(Refusal { status: 405, reason: "use GET" }),
        }
    }

    fn page(&self) -> Answer {
        match page::page(&self.chapter, self.first.as_ref(), self.guard.token()) {
            Ok(page) => {
                let mut page = answer(200, "text/html; charset=utf-8", page);
                set(&mut page, "content-security-policy", page::POLICY);
                page
            }
            Err(error) => text(500, error),
        }
    }
}
