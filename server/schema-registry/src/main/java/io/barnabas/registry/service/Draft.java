package io.barnabas.registry.service;

import io.barnabas.registry.model.Config;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.Subject;

/**
 * A requested schema, completed from the present state of its subject.
 *
 * @param content the schema with numbers in its references, with its tags, and with the contract that a new version
 *     would get
 * @param sent the contract of the request
 * @param normalize whether the request or the configuration asks for normalization
 */
record Draft(Subject subject, Config config, Content content, Contract sent, boolean normalize) {}
