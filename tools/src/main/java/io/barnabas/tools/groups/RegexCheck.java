package io.barnabas.tools.groups;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.feature.group.coordinator.TopicPattern;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;

/**
 * The result of {@code --validate-regex}.
 *
 * @param error why the expression is invalid, or null
 */
record RegexCheck(String regex, String error) implements Result {
    /** Uses the broker's check, which also refuses expressions that are too large. */
    static RegexCheck of(String regex) {
        try {
            var unused = new TopicPattern(regex);
            return new RegexCheck(regex, null);
        } catch (ApiException e) {
            return new RegexCheck(
                    regex,
                    e.getMessage().substring(e.getMessage().indexOf(':') + 1).stripLeading());
        }
    }

    @Override
    public void printText(PrintStream out) {
        out.println("The regular expression `" + regex + "` is " + (error == null ? "valid." : "invalid: " + error));
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("regex", regex)
                .with("valid", error == null)
                .with("error", error);
    }
}
