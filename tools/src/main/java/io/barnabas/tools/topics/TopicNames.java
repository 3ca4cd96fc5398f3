package io.barnabas.tools.topics;

import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.List;

/** The result of {@code --list}. */
record TopicNames(List<String> names) implements Result {
    @Override
    public void printText(PrintStream out) {
        out.println(String.join("\n", names));
    }

    @Override
    public JsonObject json() {
        return new JsonObject().withEach("topics", names, name -> new JsonObject().with("topic", name));
    }
}
