package io.barnabas.storage.tier;

import io.barnabas.common.config.ConfigException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The settings of the {@link BuiltInStore}. They contain no secret.
 *
 * @param url {@code s3://BUCKET/PREFIX} or {@code file:///FOLDER}, without a slash at its end
 * @param endpoint empty for Amazon's
 * @param region empty for that of the environment
 * @param pathStyle whether the bucket is named in the path of a request, instead of in its host name
 */
public record StoreSettings(String url, String endpoint, String region, boolean pathStyle) {
    /** The {@code RemoteStorageManager} with which Apache's brokers use this store. */
    public static final String MANAGER_CLASS = "io.barnabas.tier.BuiltInStorageManager";

    /** The setting from which that class learns the cluster's id. */
    public static final String CLUSTER_ID = "cluster.id";

    private static final String OWN_PREFIX = "barnabas.tier.";
    private static final String CLASS_KEY = "remote.log.storage.manager.class.name";
    private static final String URL = "url";
    private static final String ENDPOINT = "s3.endpoint";
    private static final String REGION = "s3.region";
    private static final String PATH_STYLE = "s3.path.style";
    private static final List<String> ADDED_BY_APACHE = List.of("broker.id", "node.id");
    private static final String AT = " at ";
    private static final Pattern S3_URL = Pattern.compile("s3://\\w[\\w.-]*(/(?!\\.\\.?(/|$))[\\w.=-]+)*");
    private static final Pattern FILE_URL = Pattern.compile("file:///[^?#]+");
    private static final Pattern HTTP_URL =
            Pattern.compile("https?://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:]+])(:\\d{1,5})?(/[\\w./-]*)?");

    /**
     * Reads the settings of a broker: {@code barnabas.tier.*}, or those that select {@link #MANAGER_CLASS} in Apache's broker.
     *
     * @return empty if the broker does not use the built-in store
     * @throws ConfigException if they are invalid, or name two stores
     */
    public static Optional<StoreSettings> ofBroker(Map<String, ?> broker) {
        String manager = text(broker, CLASS_KEY);
        boolean hasOwn = List.of(URL, ENDPOINT, REGION, PATH_STYLE).stream()
                .anyMatch(name -> !text(broker, OWN_PREFIX + name).isEmpty());
        if (hasOwn) {
            StoreSettings own = parse(broker, OWN_PREFIX);
            if (!manager.isEmpty()
                    && !(manager.equals(MANAGER_CLASS) && own.equals(parse(broker, managerPrefix(broker))))) {
                throw new ConfigException(OWN_PREFIX + URL + " and " + CLASS_KEY
                        + " name two stores, but a cluster has only one. Remove one of these settings.");
            }
            throwIfUnknown(broker, managerPrefix(broker));
            return Optional.of(own);
        }
        boolean isOn = text(broker, "remote.log.storage.system.enable").equalsIgnoreCase("true");
        if (!isOn || !manager.equals(MANAGER_CLASS)) {
            return Optional.empty();
        }
        throwIfUnknown(broker, managerPrefix(broker));
        return Optional.of(parse(broker, managerPrefix(broker)));
    }

    /**
     * Refuses the settings for {@link #MANAGER_CLASS} that would have no effect.
     *
     * @throws ConfigException if one with this prefix is unknown
     */
    public static void throwIfUnknown(Map<String, ?> settings, String prefix) {
        List<String> known = List.of(URL, ENDPOINT, REGION, PATH_STYLE, CLUSTER_ID);
        for (String name : new TreeSet<>(settings.keySet())) {
            if (name.startsWith(prefix)) {
                String key = name.substring(prefix.length());
                require(
                        known.contains(key) || ADDED_BY_APACHE.contains(key),
                        "The built-in store has no setting " + name + ". Remove it, or use one of "
                                + String.join(", ", known) + ".");
            }
        }
    }

    /** Returns the prefix of the settings that Apache's broker passes to its {@code RemoteStorageManager}. */
    public static String managerPrefix(Map<String, ?> broker) {
        String prefix = text(broker, "remote.log.storage.manager.impl.prefix");
        return prefix.isEmpty() ? "rsm.config." : prefix;
    }

    /**
     * Reads the settings that begin with a prefix.
     *
     * @throws ConfigException if they are invalid. It does not repeat a value, which may contain a secret by mistake
     */
    public static StoreSettings parse(Map<String, ?> settings, String prefix) {
        String url = text(settings, prefix + URL).replaceFirst("/+$", "");
        String endpoint = text(settings, prefix + ENDPOINT);
        String region = text(settings, prefix + REGION);
        String pathStyle = text(settings, prefix + PATH_STYLE);
        String noSecrets = ". Credentials come only from the environment, such as AWS_ACCESS_KEY_ID.";
        boolean isS3 = S3_URL.matcher(url).matches();
        require(
                isS3 || isFolder(url),
                prefix + URL + " must be s3://BUCKET/PREFIX, or file:///FOLDER with three slashes"
                        + (url.startsWith("s3:") ? noSecrets : "."));
        require(
                endpoint.isEmpty() || HTTP_URL.matcher(endpoint).matches(),
                prefix + ENDPOINT + " must be https://HOST:PORT or http://HOST:PORT" + noSecrets);
        require(region.matches("[\\w-]*"), prefix + REGION + " must be the name of a region, such as eu-west-1.");
        require(pathStyle.matches("(?i)(true|false)?"), prefix + PATH_STYLE + " must be true or false.");
        require(
                isS3 || (endpoint + region + pathStyle).isEmpty(),
                "The settings " + prefix + "s3.* have no effect on a folder. Remove them.");
        return new StoreSettings(
                url, endpoint, region, pathStyle.isEmpty() ? !endpoint.isEmpty() : Boolean.parseBoolean(pathStyle));
    }

    private static String text(Map<String, ?> settings, String name) {
        return Objects.toString(settings.get(name), "").trim();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new ConfigException(problem);
        }
    }

    private static boolean isFolder(String url) {
        try {
            return FILE_URL.matcher(url).matches() && folderOf(url).isAbsolute();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Path folderOf(String url) {
        return FileSystems.getDefault()
                .provider()
                .getPath(URI.create(URI.create(url.replace(" ", "%20")).toASCIIString()))
                .normalize();
    }

    /** Names the store completely: the same bucket may exist at several endpoints. */
    public String location() {
        return endpoint.isEmpty() ? url : url + AT + endpoint;
    }

    /** Returns the settings for another {@link #location}. It does not name a region, so they have this one. */
    public StoreSettings withLocation(String location) {
        String[] parts = location.startsWith("file:") ? new String[] {location} : location.split(AT, 2);
        String other = parts.length == 1 ? "" : parts[1];
        return new StoreSettings(parts[0], other, region, other.equals(endpoint) ? pathStyle : !other.isEmpty());
    }

    /** Returns the folder of a {@code file:} URL, and nothing for S3. */
    public Optional<Path> folder() {
        return url.startsWith("file:") ? Optional.of(folderOf(url)) : Optional.empty();
    }
}
