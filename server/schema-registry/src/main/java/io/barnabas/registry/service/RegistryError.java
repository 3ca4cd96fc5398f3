package io.barnabas.registry.service;

/** The error codes that clients of Confluent's registry know: an HTTP status, or one with two more digits. */
public enum RegistryError {
    BAD_REQUEST(400),
    NOT_FOUND(404),
    METHOD_NOT_ALLOWED(405),
    INCOMPATIBLE_SCHEMA(409),
    UNPROCESSABLE_CONTENT(422),
    INTERNAL_SERVER_ERROR(500),
    STARTING(503),
    SUBJECT_NOT_FOUND(40401),
    VERSION_NOT_FOUND(40402),
    SCHEMA_NOT_FOUND(40403),
    SUBJECT_SOFT_DELETED(40404),
    SUBJECT_NOT_SOFT_DELETED(40405),
    VERSION_SOFT_DELETED(40406),
    VERSION_NOT_SOFT_DELETED(40407),
    COMPATIBILITY_NOT_SET(40408),
    MODE_NOT_SET(40409),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_COMPATIBILITY(42203),
    INVALID_MODE(42204),
    NOT_PERMITTED(42205),
    STILL_REFERENCED(42206),
    INVALID_SUBJECT(42208),
    SCHEMA_TOO_LARGE(42209),
    INVALID_RULE_SET(42210),
    STORE_ERROR(50001),
    TIMED_OUT(50002),
    FORWARDING_FAILED(50003),
    UNKNOWN_LEADER(50004);

    private static final int CODES_PER_STATUS = 100;
    private static final int MAX_STATUS = 599;

    private final int code;

    RegistryError(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** The HTTP status of the response. */
    public int status() {
        return code > MAX_STATUS ? code / CODES_PER_STATUS : code;
    }
}
