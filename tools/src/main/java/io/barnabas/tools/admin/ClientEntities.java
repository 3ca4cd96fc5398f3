package io.barnabas.tools.admin;

import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.clients.admin.ScramCredentialInfo;
import io.barnabas.clients.admin.UserScramCredentials;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The result of {@code kafka-configs.sh --describe} for users, clients and addresses.
 *
 * @param users those who have SCRAM credentials, or whose credentials could not be read; null if the whole request for them has failed
 */
record ClientEntities(Map<ClientQuotaEntity, Map<String, Double>> quotas, List<UserScramCredentials> users)
        implements Result {
    private static final List<String> TYPES =
            List.of(ClientQuotaEntity.USER, ClientQuotaEntity.CLIENT_ID, ClientQuotaEntity.IP);

    @Override
    public void printText(PrintStream out) {
        for (ClientQuotaEntity entity : entities()) {
            StringJoiner values = new StringJoiner(", ");
            new TreeMap<>(quotas.get(entity)).forEach((name, value) -> values.add(name + "=" + value));
            out.println(heading(entity) + values);
        }
        if (users != null) {
            users.forEach(user -> out.println(text(user)));
        }
    }

    private List<ClientQuotaEntity> entities() {
        return quotas.keySet().stream()
                .sorted(Comparator.comparing(ClientEntities::heading))
                .toList();
    }

    private static List<String> types(ClientQuotaEntity entity) {
        return TYPES.stream().filter(entity.entries()::containsKey).toList();
    }

    private static String heading(ClientQuotaEntity entity) {
        StringJoiner text = new StringJoiner(", ", "Quota configs for ", " are ");
        for (String type : types(entity)) {
            String name = entity.entries().get(type);
            String what = type.equals(ClientQuotaEntity.USER) ? "user-principal" : type;
            text.add(name == null ? "the default " + what : what + " '" + name + "'");
        }
        return text.toString();
    }

    private static String text(UserScramCredentials user) {
        if (user.failure() != null) {
            return failure(user);
        }
        StringJoiner text = new StringJoiner(", ");
        for (ScramCredentialInfo info : user.credentials()) {
            text.add(info.mechanism().mechanismName() + "=iterations=" + info.iterations());
        }
        return "SCRAM credential configs for user-principal '" + user.user() + "' are " + text;
    }

    /** The line for a user whose credentials could not be read. */
    static String failure(UserScramCredentials user) {
        String exception = user.failure().error().exceptionName();
        return "Error retrieving SCRAM credential configs for user-principal '" + user.user() + "': "
                + exception.substring(exception.lastIndexOf('.') + 1) + ": "
                + user.failure().getMessage();
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .withEach("quotas", entities(), this::json)
                .with(
                        "scramUsers",
                        users == null
                                ? null
                                : users.stream().map(ClientEntities::json).toList());
    }

    private JsonObject json(ClientQuotaEntity entity) {
        return new JsonObject()
                .withEach("entity", types(entity), type -> new JsonObject()
                        .with("entityType", type.toUpperCase(Locale.ROOT).replace('-', '_'))
                        .with("name", entity.entries().get(type)))
                .withEach("configs", new TreeMap<>(quotas.get(entity)).entrySet(), each -> new JsonObject()
                        .with("name", each.getKey())
                        .with("value", plain(each.getValue())));
    }

    /** Most quotas are whole numbers, and a shell cannot compare 1.048576E7. */
    private static Object plain(double value) {
        return value == (long) value ? (Object) (long) value : (Object) value;
    }

    private static JsonObject json(UserScramCredentials user) {
        return new JsonObject()
                .with("user", user.user())
                .with(
                        "error",
                        user.failure() == null ? null : user.failure().error().name())
                .withEach("credentials", user.credentials(), info -> new JsonObject()
                        .with("mechanism", info.mechanism().mechanismName())
                        .with("iterations", info.iterations()));
    }
}
