name: Rust
description: Installs the workflow's version of Rust, and restores the job's compiled dependencies.

runs:
  using: composite
  steps:
    - shell: bash
      run: >-
        rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
        --component clippy,rustfmt --target wasm32-unknown-unknown
    - uses: Swatinem/rust-cache@v2
