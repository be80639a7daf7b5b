use zed_extension_api::{self as zed, Command, LanguageServerId, Result, Worktree};

struct Dsys;

impl zed::Extension for Dsys {
    fn new() -> Self {
        Dsys
    }

    fn language_server_command(&mut self, _: &LanguageServerId, worktree: &Worktree) -> Result<Command> {
        let command = worktree.which("dsys").ok_or("Install the dsys command first.")?;
        Ok(Command { command, args: vec!["lsp".into(), "--stdio".into()], env: worktree.shell_env() })
    }
}

zed::register_extension!(Dsys);
