package io.barnabas.controller;

import io.barnabas.metadata.UncleanStart;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The data that brokers have published with their registrations.
 *
 * @param minIsrDefaults min.insync.replicas in server.properties, by the ids of our brokers
 * @param foreign the brokers that have registered without publishing anything: Apache's
 * @param unclean the marks on which no controller has acted yet
 */
public record BrokerStarts(Map<Integer, Integer> minIsrDefaults, Set<Integer> foreign, List<UncleanStart> unclean) {}
