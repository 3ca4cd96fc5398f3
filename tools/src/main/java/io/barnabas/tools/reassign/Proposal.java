package io.barnabas.tools.reassign;

import io.barnabas.common.Json;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;

/** The result of {@code --generate}. Both assignments are in the format of {@code --reassignment-json-file}. */
record Proposal(String current, String proposed) implements Result {
    @Override
    public void printText(PrintStream out) {
        out.println("Current partition replica assignment\n" + current + "\n");
        out.println("Proposed partition reassignment configuration\n" + proposed);
    }

    @Override
    public JsonObject json() {
        return new JsonObject().with("current", new Json.Raw(current)).with("proposed", new Json.Raw(proposed));
    }
}
