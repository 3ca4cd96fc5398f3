package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the scripts use no program, option or syntax that is missing on macOS, with its bash 3.2, or in BusyBox. */
class PortableScriptsTest {
    private static final List<String> FOLDERS = List.of(".ci", "bin", "config", "scripts", "tests/maven");

    private static final List<String> EXCEPTIONS = List.of(
            ".ci", // installs Debian's packages
            "config/kubernetes", // runs in our image
            "scripts/container", // runs in our image
            "scripts/check-steadiness", // needs Debian's users and locales
            "scripts/format-samples", // needs the ss of Linux
            "scripts/release", // chooses between sha256sum and shasum itself
            "scripts/distribution/stage-repository.sh"); // a part of scripts/release

    private static final String WORD_START = "(?<![\\w./$,-])";
    private static final String ARGUMENTS = "(?: [^|;&']*)? ";
    private static final Pattern SHELL = Pattern.compile("#(!.*[ /]| shellcheck shell=)(ba)?sh\\b");

    /** A forbidden pattern, and a line that it must find. */
    private record Rule(Pattern pattern, String example) {
        Rule(String regex, String example) {
            this(Pattern.compile(regex), example);
        }
    }

    /** Allowed after {@code functions.bash}, which has a replacement. */
    private static final Rule TIMEOUT = programs("timeout", "timeout 5 java");

    private static final List<Rule> RULES = List.of(
            TIMEOUT,
            programs("flock|getent|iconv|md5sum|nohup|nproc|numfmt|pidof|realpath", "n=$(nproc)"),
            programs("setsid|sha\\d+sum|shuf|stat|stdbuf|tac|taskset|truncate", "cat a | tac"),
            options("sed", "irsuz", "sed -un p"),
            options("grep", "Pz", "grep -oP a"),
            options("date", "dI", "date -u -d @0"),
            options("readlink", "em", "readlink -e a"),
            options("cp|ln|mv", "tTu", "mv -T a b"),
            options("xargs", "ad", "xargs -d ,"),
            options("base64", "w", "base64 -w0"),
            options("du", "b", "du -sb ."),
            new Rule(
                    WORD_START + "(cp|cut|date|env|grep|head|ln|ls|mkdir|mktemp|mv|ps|rm|sed|sort|tail|wc|xargs)"
                            + "( -\\w+)* --\\w",
                    "rm -r --force a"),
            new Rule("tar" + ARGUMENTS + "--(group|mtime|owner|sort|transform|wildcards)", "tar -c --sort=name ."),
            new Rule("find" + ARGUMENTS + "-(executable|printf|readable|regextype)", "find . -printf %p"),
            new Rule("sed (-\\w+ )*(['\"])((?!\\2).)*(?<!\\\\)\\\\[+?|bsSwW]", "sed -n 's/a\\+//p'"),
            new Rule("head -[cn] ?-", "head -n -1"),
            new Rule("date .*%\\d?N", "date +%s%N"),
            // Features of bash 4 and 5.
            programs("compopt|coproc|mapfile|readarray|globstar|lastpipe|inherit_errexit", "mapfile -t lines"),
            new Rule("(declare|local|typeset) -\\w*[Aglnu]", "declare -A map"),
            options("wait", "fnp", "wait -n"),
            options("read", "iN", "read -rN 1"),
            new Rule("read" + ARGUMENTS + "-\\w*t ?\\d*\\.", "read -rt 0.2"),
            new Rule("\\$\\{\\w+(\\[.])?[,^@]", "echo ${name,,}"),
            new Rule("\\$\\{\\w+(\\[-|:\\d*:-)", "echo ${words[-1]}"),
            new Rule("\\$\\{?(BASHPID|EPOCH|SRANDOM)", "echo $EPOCHSECONDS"),
            new Rule("&>>|\\|&|;&|\\[ -v | \\{\\w+}[<>]|%\\(.*\\)T", "java |& cat"));

    private static Rule programs(String names, String example) {
        return new Rule(WORD_START + "(" + names + ")(?![^ );|])", example);
    }

    private static Rule options(String programs, String letters, String example) {
        return new Rule(WORD_START + "(" + programs + ")" + ARGUMENTS + "-[a-zA-Z]*[" + letters + "]", example);
    }

    @Test
    void shouldFindTheExampleOfEachRule() {
        RULES.forEach(rule -> assertTrue(rule.pattern().matcher(rule.example()).find(), rule::toString));
    }

    @Test
    void shouldUseOnlyWhatMacOsAndBusyBoxHave() throws IOException {
        // Given
        Path top = Sources.top();
        List<Path> files = new ArrayList<>();
        for (String folder : FOLDERS) {
            files.addAll(Sources.below(top.resolve(folder)));
        }
        files.removeIf(file -> EXCEPTIONS.stream().map(top::resolve).anyMatch(file::startsWith));

        // When
        List<String> findings = new ArrayList<>();
        int scripts = 0;
        for (Path file : files) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (SHELL.matcher(text).lookingAt()) {
                scripts++;
                boolean hasTimeout = file.endsWith("functions.bash") || text.contains("/functions.bash");
                findings(text, hasTimeout).forEach(finding -> findings.add(top.relativize(file) + ": " + finding));
            }
        }

        // Then
        assertEquals("", String.join("\n", findings));
        assertTrue(scripts > 50, "scripts were found: " + scripts);
    }

    private static Stream<String> findings(String script, boolean hasTimeout) {
        return script.lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#"))
                .flatMap(line -> RULES.stream()
                        .filter(rule -> !(hasTimeout && rule.equals(TIMEOUT)))
                        .flatMap(rule -> rule.pattern().matcher(line).results())
                        .map(match -> "'" + match.group() + "' is not portable: " + line));
    }
}
