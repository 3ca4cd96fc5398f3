/** Named jobs, which resume from the checkpoints of Flink. */
package io.barnabas.sql.job;
