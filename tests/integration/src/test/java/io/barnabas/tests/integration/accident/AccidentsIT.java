package io.barnabas.tests.integration.accident;

/**
 * Runs the {@link AccidentScenarios}. They wait for minutes, and classes run in alphabetical order. In their own package they would
 * start last, and the other forks and modules would wait for them.
 */
class AccidentsIT extends AccidentScenarios {}
