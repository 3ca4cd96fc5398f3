package io.barnabas.simulation.world;

/**
 * A request or response as bytes, so that processes share no objects.
 *
 * @param version the API version of the body
 * @param correlationId the id that a request shares with its response
 * @param clientId how the sender names itself, null in responses
 * @param body the encoded message
 */
public record Frame(short apiKey, short version, int correlationId, String clientId, byte[] body) {}
