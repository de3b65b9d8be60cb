// Writes the report while it holds the lock, and again after its lease has ended.
package main

import (
	"context"
	"fmt"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/concurrency"
)

func main() {
	ctx := context.Background()
	client, _ := clientv3.NewFromURL("127.0.0.1:2379")
	session, _ := concurrency.NewSession(client)
	mutex := concurrency.NewMutex(session, "lock")
	mutex.Lock(ctx)
	write := func(body string) {
		// BLOCK
		fmt.Println(body, "succeeded:", resp.Succeeded, "error:", err)
	}
	write("in time")
	client.Revoke(ctx, session.Lease())
	write("late")
}
