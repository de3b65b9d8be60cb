# Builds an app, a shop and a stock service around the block, which talk gRPC to each other. The messages are JSON, so
# that no code has to be generated.
mkdir -p src/pb src/chain
cat > src/pb/pb.go << 'END'
package pb

import ("context"; "encoding/json"; "net"; "google.golang.org/grpc"; "google.golang.org/grpc/encoding")

type PageRequest struct{ Item string }
type Page struct{ InStock int }
type StockRequest struct{ Item string }
type Stock struct{ Count int }
type ShopClient struct{ *grpc.ClientConn }
type StockClient struct{ *grpc.ClientConn }

func (c ShopClient) GetPage(ctx context.Context, r *PageRequest) (*Page, error) {
	page := &Page{}
	return page, c.Invoke(ctx, "/Shop/GetPage", r, page)
}

func (c StockClient) GetStock(ctx context.Context, r *StockRequest) (*Stock, error) {
	stock := &Stock{}
	return stock, c.Invoke(ctx, "/Stock/GetStock", r, stock)
}

type codec struct{}

func (codec) Name() string { return "proto" }
func (codec) Marshal(v interface{}) ([]byte, error) { return json.Marshal(v) }
func (codec) Unmarshal(b []byte, v interface{}) error { return json.Unmarshal(b, v) }

// Serve starts a server that answers every call with `answer`, and returns a connection to it.
func Serve(answer func(context.Context) (interface{}, error)) *grpc.ClientConn {
	encoding.RegisterCodec(codec{})
	listener, _ := net.Listen("tcp", "127.0.0.1:0")
	go grpc.NewServer(grpc.UnknownServiceHandler(func(_ interface{}, call grpc.ServerStream) error {
		reply, err := answer(call.Context())
		if err != nil { return err }
		return call.SendMsg(reply)
	})).Serve(listener)
	connection, _ := grpc.Dial(listener.Addr().String(), grpc.WithInsecure(), grpc.WithBlock())
	return connection
}
END
cat - "$BLOCK" > src/chain/main.go << 'END'
package main

import ("context"; "fmt"; "pb"; "time")

type server struct{ stock pb.StockClient }

func main() {
	shop := &server{pb.StockClient{pb.Serve(func(ctx context.Context) (interface{}, error) {
		deadline, _ := ctx.Deadline()
		fmt.Println("left for the stock service:", time.Until(deadline).Round(time.Second))
		return &pb.Stock{Count: 7}, nil
	})}}
	fmt.Println(loadPage(pb.ShopClient{pb.Serve(func(ctx context.Context) (interface{}, error) {
		time.Sleep(time.Second)
		return shop.GetPage(ctx, &pb.PageRequest{})
	})}, &pb.PageRequest{Item: "shoes"}))
}
END
GO111MODULE=off CGO_ENABLED=0 GOPATH=$PWD:/usr/share/gocode go run chain
