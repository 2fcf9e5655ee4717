// Takes orders by PUT. With BUGS=1 it keeps the Writer's default, which asks for no acknowledgement.
package main

import (
	"io"
	"log"
	"net/http"
	"os"

	"github.com/segmentio/kafka-go"
)

func main() {
	writer := &kafka.Writer{Addr: kafka.TCP("localhost:28611"), Topic: "orders", AllowAutoTopicCreation: true}
	if os.Getenv("BUGS") != "1" {
		writer.RequiredAcks = kafka.RequireAll
	}
	http.HandleFunc("PUT /orders", func(w http.ResponseWriter, r *http.Request) {
		order, err := io.ReadAll(r.Body)
		if err == nil {
			err = writer.WriteMessages(r.Context(), kafka.Message{Value: order})
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:28612", nil))
}
