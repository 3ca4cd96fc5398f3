/** Heavy but honest days: loads and slow machines that Apache's brokers cope with, and that no protection of ours may refuse. */
package io.barnabas.tests.integration.heavy;
