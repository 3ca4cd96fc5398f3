/** The page about the balancer: its state, its moves, and the brokers and disks before and after its plan. */
package io.barnabas.console.balance;
