// Follows one key on the first member, and prints what a web server would do.
package main

import (
	"context"
	"fmt"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/mvcc/mvccpb"
)

func useValue(found []*mvccpb.KeyValue) { fmt.Printf("read %s\n", found[0].Value) }
func useChanges(events []*clientv3.Event) {
	for _, event := range events {
		fmt.Printf("changed to %s\n", event.Kv.Value)
	}
}
func useOldCheckout() { fmt.Println("old checkout") }

func main() {
	ctx, key := context.Background(), "checkout/new"
	client, _ := clientv3.NewFromURL("127.0.0.1:2379")
	// BLOCK
}
