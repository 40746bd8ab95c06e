//! Recognises the commands that people paste above a tool's output, by their prompt, as in
//! `ann@host:~$ ls`, or by their program, as in `nodetool status`.

/// If a line begins with the name of one of these programs, it is a command.
const PROGRAMS: [&str; 12] = [
    "kafka-consumer-groups",
    "kafka-topics",
    "redis-cli",
    "valkey-cli",
    "nodetool",
    "kubectl",
    "docker",
    "docker-compose",
    "podman",
    "rpk",
    "memcached-tool",
    "sudo",
];
/// Prompts that consist of one symbol.
const SHORT_PROMPTS: [&str; 3] = ["$ ", "❯ ", "➜ "];
/// In bytes.
const LONGEST_PROMPT: usize = 80;

/// Whether a line is a command that somebody has typed.
pub fn is_command(line: &str) -> bool {
    let line = line.trim();
    runs_known_program(line)
        || SHORT_PROMPTS.iter().any(|prompt| line.starts_with(prompt))
        // `#` is the prompt of root, but it also begins comments.
        || line.strip_prefix("# ").is_some_and(runs_known_program)
        || has_long_prompt(line)
}

/// Whether a command ends with the line continuation of a Unix shell, PowerShell or cmd.exe.
pub fn is_continued(command: &[u8]) -> bool {
    matches!(command.trim_ascii_end(), [.., b' ', b'\\' | b'`' | b'^'])
}

/// Whether a text is one of `PROGRAMS`, perhaps with its path, followed by arguments.
fn runs_known_program(text: &str) -> bool {
    let path = text.split_whitespace().next().unwrap_or_default();
    let file_name = path.rsplit(['/', '\\']).next().unwrap_or_default();
    let program = file_name.trim_end_matches(".sh").trim_end_matches(".bat");
    let has_arguments = text.trim().len() > path.len();
    PROGRAMS.contains(&program) && has_arguments
}

/// Whether a line begins with a prompt that names a host or a folder.
fn has_long_prompt(line: &str) -> bool {
    let Some(symbol_at) = line.find(['$', '#', '%', '>']) else { return false };
    let prompt = &line[..symbol_at];
    let command = &line[symbol_at + 1..];
    let symbol_ends_word = command.is_empty() || command.starts_with(' ');
    if !symbol_ends_word || prompt.len() > LONGEST_PROMPT {
        return false;
    }

    if line[symbol_at..].starts_with('>') {
        let is_powershell_prompt = prompt.starts_with("PS ");
        is_powershell_prompt || is_redis_prompt(prompt)
    } else {
        is_unix_prompt(prompt)
    }
}

/// The part before `>` in `redis>`, `127.0.0.1:6379>` or `127.0.0.1:6379[3]>`.
fn is_redis_prompt(prompt: &str) -> bool {
    let address = prompt.split('[').next().unwrap_or_default();
    let has_port = address.rsplit_once(':').is_some_and(|(_, port)| {
        !port.is_empty() && port.bytes().all(|byte| byte.is_ascii_digit())
    });
    prompt == "redis" || (has_port && !prompt.contains(' '))
}

/// The part before the last symbol in `ann@host:~$` or `[root@host ~]#`.
fn is_unix_prompt(prompt: &str) -> bool {
    if !prompt.contains('@') {
        return false;
    }
    match prompt.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
        Some(in_brackets) => !in_brackets.trim_end().contains("  "),
        None => !prompt.contains(' '),
    }
}
