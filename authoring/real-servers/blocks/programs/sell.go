// Sends the same sale twice, then again with a fresh revision, and then one whose stock somebody else has changed.
package main

import (
	"context"
	"fmt"

	"go.etcd.io/etcd/clientv3"
)

func main() {
	ctx := context.Background()
	client, _ := clientv3.NewFromURL("127.0.0.1:2379")
	put, _ := client.Put(ctx, "stock", "10")
	revision := put.Header.Revision
	sell := func(attempt string) {
		// BLOCK
		if err != nil {
			panic(err)
		}
		fmt.Println(attempt, "succeeded:", resp.Succeeded, "marks:", resp.Responses[0].GetResponseRange().GetCount())
	}
	sell("first")
	sell("repeat")
	stock, _ := client.Get(ctx, "stock")
	revision = stock.Kvs[0].ModRevision
	sell("redelivered")
	stock, _ = client.Get(ctx, "stock")
	fmt.Println("sales:", stock.Kvs[0].Version-1)
	client.Delete(ctx, "sales/8c42")
	client.Put(ctx, "stock", "8")
	sell("overtaken")
}
