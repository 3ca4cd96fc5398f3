// kafka-go's reader on a topic after an erasure. It panics at two empty batches in a row, and jumps back after one that comes alone.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	kafka "github.com/segmentio/kafka-go"
)

func readErased(isolation kafka.IsolationLevel) {
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{os.Args[1]}, Topic: "erased", IsolationLevel: isolation,
		MaxWait: time.Second})
	defer reader.Close()
	ctx, stop := context.WithTimeout(context.Background(), limit)
	defer stop()
	for _, value := range numbers(0, 5, 1) {
		expect(value, string(got(reader.ReadMessage(ctx)).Value), "value")
	}
	// The reader fetches ahead. When it begins its third fetch from here on, it has queued the answer for the end of the log.
	reader.Stats() // resets the counters
	var fetches int64
	waitFor("further fetches", func() bool { fetches += reader.Stats().Fetches; return fetches >= 3 })
	brief, end := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer end()
	again, err := reader.ReadMessage(brief)
	expect(true, errors.Is(err, context.DeadlineExceeded), fmt.Sprint("no further record, but offset ", again.Offset, " or ", err))
}

func main() {
	answer := tried(func() {
		readErased(kafka.ReadUncommitted)
		readErased(kafka.ReadCommitted)
	})
	fmt.Println("erased", answer)
	if answer != "ok" {
		os.Exit(1)
	}
}
