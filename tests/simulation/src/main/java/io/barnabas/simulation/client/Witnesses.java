package io.barnabas.simulation.client;

/** The observers of plain and transactional clients. */
public record Witnesses(Witness plain, TransactionWitness transactions) {}
