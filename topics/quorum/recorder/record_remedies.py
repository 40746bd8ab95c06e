"""Tries the lines that the remedies for Cassandra offer: each with its driver, and CQL on a real node.

A driver gets the lines after the level ONE, and reports the level in effect. None of them connects to a server.
"""

import json
import subprocess
import tempfile
from pathlib import Path

import cassandra
import cluster
import jvm
import remedy_trials
from cassandra.query import BatchStatement, SimpleStatement
from command_line import Options
from driver_defaults import GO, JAVA, go_module
from programs import HOST
from remedy_trials import CONTROL, ON_TOP, Snippet

SPRING_BOOT = [f"org.springframework.boot:spring-boot-{part}:4.2.1" for part in ["cassandra", "autoconfigure"]]
JAVA_PROGRAM = """{imports}
public final class Remedy {{
    {members}
    public static void main(String[] arguments) throws Exception {{
        {body}
        Runtime.getRuntime().halt(0);
    }}
}}
"""
JAVA_3 = "import com.datastax.driver.core.*;"
JAVA_4 = "".join(f"import com.datastax.oss.driver.api.core{it}.*;" for it in ["", ".config", ".cql"])
SPRING = f"""{JAVA_4}
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;"""
PRINT_DEFAULT = """System.out.print(
    loader.getInitialConfig().getDefaultProfile().getString(DefaultDriverOption.REQUEST_CONSISTENCY));"""
GO_PROGRAM = """package main
import ("fmt"; gocql "{package}")
func main() {{
cluster := gocql.NewCluster()
cluster.Consistency = gocql.One
query := new(gocql.Query).Consistency(gocql.One)
{lines}
_, _ = cluster, query
fmt.Print({level})
}}
"""


def is_for_statements(snippet: Snippet) -> bool:
    return "For each write" in snippet.lines


def run_java(artifacts: list[str], cache: Path, imports: str, members: str, body: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        source = Path(folder, "Remedy.java")
        source.write_text(JAVA_PROGRAM.format(imports=imports, members=members, body=body), "utf-8")
        class_path = jvm.build([source], jvm.fetch(artifacts, cache), Path(folder))
        return subprocess.check_output(["java", *jvm.QUICK_START, "-cp", class_path, "Remedy"], text=True)


def statement_methods(lines: str) -> str:
    """The lines must compile for each type. Only a server can prepare a bound statement, so that one is not run."""
    types = ["SimpleStatement", "BoundStatement", "BatchStatement"]
    return "".join(f"static {it} raised({it} statement) {{\n{lines}\nreturn statement; }}" for it in types)


def level_in_java_4(snippet: Snippet, lines: str, cache: Path) -> str:
    if is_for_statements(snippet):
        statement = 'SimpleStatement.newInstance("").setConsistencyLevel(ConsistencyLevel.ONE)'
        body = f"System.out.print(raised({statement}).getConsistencyLevel());"
        return run_java(JAVA[:1], cache, JAVA_4, statement_methods(lines), body)
    text = f"datastax-java-driver {{ basic.request {{ consistency = ONE }} }}\n{lines}"
    body = f"var loader = DriverConfigLoader.fromString({json.dumps(text)}); {PRINT_DEFAULT}"
    return run_java(JAVA[:1], cache, JAVA_4, "", body)


def level_in_java_3(snippet: Snippet, lines: str, cache: Path) -> str:
    if is_for_statements(snippet):
        body = """var statement = new SimpleStatement("");
            statement.setConsistencyLevel(ConsistencyLevel.ONE);
            System.out.print(raised(statement).getConsistencyLevel());"""
        return run_java(JAVA[1:], cache, JAVA_3, statement_methods(lines), body)
    body = f"""var queryOptions = new QueryOptions().setConsistencyLevel(ConsistencyLevel.ONE);
        var cluster = Cluster.builder().addContactPoint("{HOST}").withQueryOptions(queryOptions).build();\n{lines}
        System.out.print(cluster.getConfiguration().getQueryOptions().getConsistencyLevel());"""
    return run_java(JAVA[1:], cache, JAVA_3, "", body)


def level_in_spring(_: Snippet, lines: str, cache: Path) -> str:
    """Boot creates its session only when a bean needs it."""
    text = f"spring.main.banner-mode=off\nspring.cassandra.request.consistency=ONE\n{lines}"
    body = f"""var properties = new java.util.Properties();
        properties.load(new java.io.StringReader({json.dumps(text)}));
        var application = new SpringApplication(Application.class);
        application.setDefaultProperties(properties);
        var loader = application.run().getBean(DriverConfigLoader.class); {PRINT_DEFAULT}"""
    members = "@EnableAutoConfiguration public static class Application {}"
    return run_java([*JAVA[:1], *SPRING_BOOT], cache, SPRING, members, body)


def level_in_python(_: Snippet, lines: str, _cache: Path) -> str:
    levels = cassandra.ConsistencyLevel
    statements = [SimpleStatement("", consistency_level=levels.ONE), BatchStatement(consistency_level=levels.ONE)]
    for statement in statements:
        exec(lines, {"statement": statement, "ConsistencyLevel": levels})  # noqa: S102 (the lines are our own advice)
    return " ".join(sorted({levels.value_to_name[it.consistency_level] for it in statements}))


def level_in_gocql(snippet: Snippet, lines: str, cache: Path) -> str:
    module = go_module(cache)
    source = module / "remedy" / "main.go"
    source.parent.mkdir(exist_ok=True)
    level = "query.GetConsistency()" if is_for_statements(snippet) else "cluster.Consistency"
    found = set()
    for package in GO:
        source.write_text(GO_PROGRAM.format(package=package.partition("@")[0], lines=lines, level=level), "utf-8")
        found.add(subprocess.check_output(["go", "run", "./remedy"], cwd=module, text=True))
    return " ".join(sorted(found))


DRIVERS = {
    "java": (level_in_java_4, JAVA[:1]),
    "java3": (level_in_java_3, JAVA[1:]),
    "spring": (level_in_spring, [*JAVA[:1], *SPRING_BOOT]),
    "python": (level_in_python, [f"cassandra-driver {cassandra.__version__}"]),
    "gocql": (level_in_gocql, GO),
}


def try_level(snippet: Snippet, cache: Path) -> None:
    level_with, libraries = DRIVERS[snippet.client]
    snippet.tried_with = ", ".join(libraries)
    # Such as “reads at QUORUM”.
    wanted = snippet.remedy.split()[-1]
    snippet.note(CONTROL, "ONE", level_with(snippet, "", cache))
    snippet.note(ON_TOP, wanted, level_with(snippet, snippet.lines, cache))


def try_cql(snippets: list[Snippet], cache: Path) -> None:
    with cluster.running(cluster.install(cache), cluster.Topology(nodes=1, centres=1)) as node:
        row = node.empty_row(0, [1], "read_repair = 'NONE'")
        table = f"{row['keyspace']}.{row['table']}"
        for snippet in snippets:
            snippet.tried_with = f"Apache Cassandra {node.ask(0, 'version')}"
            node.ask(0, "define", cql=f"ALTER TABLE {table} WITH read_repair = 'NONE'")
            snippet.note(CONTROL, "NONE", node.ask(0, "read-repair", **row))
            node.ask(0, "define", cql=snippet.lines.replace("<table>", table))
            snippet.note(ON_TOP, "BLOCKING", node.ask(0, "read-repair", **row))


def main() -> None:
    options = Options.parse(__doc__)
    snippets = remedy_trials.offered("quorum")
    statements = [it for it in snippets if it.remedy == "blocking read repair"]
    try_cql(statements, options.cache)
    for snippet in snippets:
        if snippet not in statements:
            try_level(snippet, options.cache)
    remedy_trials.store("quorum", snippets, options.out)


if __name__ == "__main__":
    main()
