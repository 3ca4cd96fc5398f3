package io.barnabas.sql;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the statements that need {@code ts} in milliseconds, although Flink may accept them with more digits: its windows always
 * read a time as milliseconds, and a join over an interval would keep all records for ever. A view keeps its types, so it needs
 * milliseconds in case a later statement has windows on it.
 */
final class WindowStatements {
    private static final Pattern TEXTS_AND_COMMENTS = Pattern.compile("'[^']*'|--[^\n]*|/\\*.*?\\*/", Pattern.DOTALL);
    private static final Pattern WINDOW = Pattern.compile("\\bdescriptor\\s*\\(");
    private static final Pattern WORD = Pattern.compile("`[^`]+`|\\w+");
    private static final Pattern VIEW =
            Pattern.compile("\\bcreate\\s+(?:temporary\\s+)?view\\s+(?:if\\s+not\\s+exists\\s+)?(" + WORD + ")");

    private final boolean isStreaming;
    private final Set<String> views = new HashSet<>();

    WindowStatements(boolean isStreaming) {
        this.isStreaming = isStreaming;
    }

    /** Must see all statements of a session, because it remembers views. */
    boolean mayHaveWindows(String statement) {
        String code = TEXTS_AND_COMMENTS.matcher(statement).replaceAll(" ").toLowerCase(Locale.ROOT);
        Set<String> words = WORD.matcher(code)
                .results()
                .map(word -> word.group().replace("`", ""))
                .collect(Collectors.toSet());
        VIEW.matcher(code).results().forEach(view -> views.add(view.group(1).replace("`", "")));
        return WINDOW.matcher(code).find()
                || (isStreaming && words.contains("join") && words.contains("interval"))
                || words.stream().anyMatch(views::contains);
    }
}
