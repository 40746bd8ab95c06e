"""Installs npm packages into a recorder's cache, without running their scripts."""

import json
import shutil
import subprocess
import sys
from pathlib import Path


def installed(folder: Path) -> set[str]:
    """The packages in a folder, as `name@version`. npm writes this list last, so an interrupted install has none."""
    listing = folder / "node_modules/.package-lock.json"
    packages = json.loads(listing.read_bytes())["packages"] if listing.exists() else {}
    return {f"{path.removeprefix('node_modules/')}@{package.get('version')}" for path, package in packages.items()}


def install(cache: Path, *packages: str) -> Path:
    """Installs each `name@version` unless it is there. Returns the folder that contains `node_modules`."""
    if not (shutil.which("node") and shutil.which("npm")):
        sys.exit("This recorder needs Node.js 26 or later, with npm. Install it, and try again.")
    folder = cache / "npm"
    if not installed(folder).issuperset(packages):
        folder.mkdir(parents=True, exist_ok=True)
        flags = ["--ignore-scripts", "--save-exact", "--no-audit", "--no-fund", "--loglevel=error"]
        subprocess.run(["npm", "install", *flags, "--prefix", folder, *packages], stdout=subprocess.DEVNULL, check=True)
    return folder
