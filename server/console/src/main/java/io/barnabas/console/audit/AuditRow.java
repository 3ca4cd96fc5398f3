package io.barnabas.console.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Json;
import io.barnabas.console.page.Format;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One line of an audit log.
 *
 * @param position see {@link io.barnabas.feature.audit.AuditQuery#positionOf}
 * @param requests the requests with which the console has carried out this action, as the brokers' user
 */
public record AuditRow(String position, long timeMs, Map<String, Object> json, List<AuditRow> requests) {
    /** The longest time from a request of the console to the end of its action. */
    static final long ACTION_MS = 30_000;

    /** The line of a request can come from another broker than that of its action. */
    private static final long CLOCK_TOLERANCE_MS = 2_000;

    private static final String CONSOLE = "console";
    private static final Set<String> WITH_SEVERAL_RESOURCES = Set.of("CreateAcls", "DeleteAcls", "ElectLeaders");

    /** Returns null if the line is damaged, for example because a crash has cut it. */
    static AuditRow parse(String position, String line) {
        try {
            Map<String, Object> json = Json.object(line.getBytes(UTF_8), "The line");
            long timeMs = Instant.parse(String.valueOf(json.get("time"))).toEpochMilli();
            return new AuditRow(position, timeMs, json, new ArrayList<>());
        } catch (IllegalArgumentException | DateTimeException e) {
            return null;
        }
    }

    /**
     * Moves the console's requests into the rows of their actions. Any client can call itself {@code console}, so a
     * request without an action keeps its row, and an action names the users of its requests.
     */
    static List<AuditRow> fold(List<AuditRow> lines) {
        List<AuditRow> rows = new ArrayList<>();
        for (AuditRow line : lines) {
            lines.stream()
                    .filter(line::carriesOut)
                    .min(Comparator.comparingLong(action -> Math.abs(action.timeMs - line.timeMs)))
                    .map(AuditRow::requests)
                    .orElse(rows)
                    .add(line);
        }
        return rows;
    }

    private boolean carriesOut(AuditRow action) {
        return claimsConsole()
                && action.isAction()
                && action.get("operation").equals(get("operation"))
                && (action.get("resource").equals(get("resource")) || WITH_SEVERAL_RESOURCES.contains(get("operation")))
                && timeMs >= action.timeMs - ACTION_MS
                && timeMs <= action.timeMs + CLOCK_TOLERANCE_MS;
    }

    /** Whether it is a change with the console's client id. */
    public boolean claimsConsole() {
        return get("clientId").equals(CONSOLE) && get("type").equals("change");
    }

    /** Whether a user has confirmed it in the console. */
    boolean isAction() {
        return json.get("clientId") == null && detailsByName().keySet().equals(Set.of(CONSOLE));
    }

    /** The text of a field; empty if it has none. */
    public String get(String field) {
        return Objects.toString(json.get(field), "");
    }

    public String time() {
        return Format.time(timeMs);
    }

    public String details() {
        return isAction()
                ? "In the console: " + detailsByName().get(CONSOLE)
                : detailsByName().entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private Map<?, ?> detailsByName() {
        return json.get("details") instanceof Map<?, ?> details ? details : Map.of();
    }

    /** The users of the {@link #requests}. */
    public String senders() {
        return requests.stream().map(row -> row.get("user")).distinct().collect(Collectors.joining(", "));
    }
}
