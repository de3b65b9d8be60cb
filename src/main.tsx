import { startApp } from '#view/app/start.tsx';

void startApp();
