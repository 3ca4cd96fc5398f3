package io.barnabas.coordination;

/**
 * Another broker to which this one cannot connect.
 *
 * @param address its host and port
 * @param sinceMs when the failures began, in milliseconds since 1970
 * @param reason why the last attempt has failed, without a full stop
 */
public record LinkFailure(int brokerId, String address, long sinceMs, String reason) {}
