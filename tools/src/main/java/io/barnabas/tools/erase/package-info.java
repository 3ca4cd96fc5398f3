/** {@code kafka-erase.sh}: has the brokers erase all records with certain keys, and shows their receipts. */
package io.barnabas.tools.erase;
